package dev.covey.model;

/** The desired state of a resource, as declared by its owner. Each implementation belongs to one {@link Kind}. */
public interface ResourceSpec {}
