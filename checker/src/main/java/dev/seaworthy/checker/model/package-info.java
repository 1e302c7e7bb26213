/**
 * Sequential specifications of common objects; {@link dev.seaworthy.checker.model.Models} creates them.
 *
 * <table>
 *   <caption>Models and their operations</caption>
 *   <tr><th>name</th><th>functions</th><th>partition</th></tr>
 *   <tr><td>{@code register}</td><td>{@code read}, {@code write}</td><td>each key</td></tr>
 *   <tr><td>{@code cas-register}</td><td>{@code read}, {@code write}, {@code cas}</td><td>each key</td></tr>
 *   <tr><td>{@code kv}</td><td>{@code get}, {@code put}, {@code append}, {@code delete}, {@code cas}</td>
 *       <td>each key</td></tr>
 *   <tr><td>{@code multi-register}</td><td>{@code txn}</td><td>one, or each register</td></tr>
 *   <tr><td>{@code mutex}</td><td>{@code acquire}, {@code release}</td><td>each key</td></tr>
 *   <tr><td>{@code counter}</td><td>{@code add}, {@code read}</td><td>each key</td></tr>
 *   <tr><td>{@code fifo-queue}</td><td>{@code enqueue}, {@code dequeue}</td><td>each key</td></tr>
 *   <tr><td>{@code set}</td><td>{@code add}, {@code remove}, {@code contains}, {@code read}</td>
 *       <td>each key, or each value</td></tr>
 *   <tr><td>{@code list-append}</td><td>{@code txn}</td><td>each key</td></tr>
 *   <tr><td>{@code bank}</td><td>{@code transfer}, {@code read}</td><td>each key</td></tr>
 *   <tr><td>{@code versioned-register}</td><td>{@code read}, {@code write}, {@code cas}</td><td>each key</td></tr>
 *   <tr><td>{@code unique-ids}</td><td>{@code generate}</td><td>each id</td></tr>
 * </table>
 *
 * <p>Values are null, numbers, strings, booleans, keywords and lists of these. In states, "nothing here" is
 * {@link dev.seaworthy.checker.Keyword#ABSENT}.
 */
package dev.seaworthy.checker.model;
