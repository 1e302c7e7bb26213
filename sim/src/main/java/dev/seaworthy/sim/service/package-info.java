/**
 * Service under lasting faults, for members and hosts alike. {@link dev.seaworthy.sim.service.ServiceModel} says which
 * replicas must serve; the other classes judge elections, probes and rolling restarts by it. Nothing here is thread
 * safe.
 */
package dev.seaworthy.sim.service;
