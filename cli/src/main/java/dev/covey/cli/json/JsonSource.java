package dev.covey.cli.json;

import tools.jackson.databind.JsonNode;

/** A response or a view that holds a JSON document. */
public interface JsonSource {

    /** Returns the document, with the fields that this version does not know. */
    JsonNode json();
}
