/** Recovers and saves stopped members, and connects the procedures for groups to real hosts. */
package dev.seaworthy.service.repair;
