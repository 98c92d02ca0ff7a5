package dev.covey.master.platform.kinds;

import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.command.Command;
import dev.covey.model.KindDescription;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * One of a kind's writes.
 *
 * @param doc its parameters must be flags
 * @param command checks a request and turns it into a command. It may block, but must change nothing.
 */
record KindWrite(KindDescription.Verb verb, EndpointDoc doc, Function<WriteRequest, Command> command) {

    static final String CREATE = "create";
    static final String UPDATE = "update";
    static final String DELETE = "delete";

    boolean is(String name) {
        return verb.name().equals(name);
    }

    /** Returns its parameters that a call sets. */
    Set<QueryParameter> flags(ApiCall call) {
        return doc.parameters().stream().filter(flag -> flag.isSet(call)).collect(Collectors.toUnmodifiableSet());
    }
}
