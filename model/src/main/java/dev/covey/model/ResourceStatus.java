package dev.covey.model;

/** The observed state of a resource. Each kind's status has exactly one writer. */
public interface ResourceStatus {}
