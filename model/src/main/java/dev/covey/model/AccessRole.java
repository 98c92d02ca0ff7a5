package dev.covey.model;

/** The access role of an administrator or API token. */
public enum AccessRole {
    ADMIN,
    VIEWER
}
