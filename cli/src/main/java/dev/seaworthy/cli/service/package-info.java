/** The tools for typed services, which need none of the user's classes. */
package dev.seaworthy.cli.service;
