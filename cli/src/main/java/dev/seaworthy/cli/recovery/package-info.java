/**
 * What the commands {@code snapshot} and {@code recover} do with a cluster of hosts.
 * {@link dev.seaworthy.cli.recovery.BackupFiles} describes the files; the format and the choice among survivors are in
 * {@link dev.seaworthy.server.recovery}.
 */
package dev.seaworthy.cli.recovery;
