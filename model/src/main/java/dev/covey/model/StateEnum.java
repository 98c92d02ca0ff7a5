package dev.covey.model;

/** Marks state enums, whose constants are written in upper camel case in JSON, such as {@code Ready}. */
public interface StateEnum {}
