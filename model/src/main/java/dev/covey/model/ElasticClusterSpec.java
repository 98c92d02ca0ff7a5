package dev.covey.model;

/** A group of identical instances that grows and shrinks with its load. */
public record ElasticClusterSpec(ElasticSpec definition) implements ClusterSpec {}
