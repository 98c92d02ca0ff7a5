package dev.covey.model;

/** The placeholder status type for resource kinds without a status. */
public record NoStatus() implements ResourceStatus {}
