package dev.covey.master.platform.dispatch;

import java.util.List;
import java.util.function.Function;

/**
 * What the features register with the dispatcher of one leader term. The dispatcher calls each function once.
 *
 * @param signingKeyRow the row whose change makes the dispatcher sign the list of masters again
 * @param listeners in the order in which their watches are opened and their methods are called
 */
public record DispatchFeatures(
        SharedAssignments shared,
        String signingKeyRow,
        Function<DispatchContext, NodeAdmission> admission,
        Function<DispatchContext, List<DispatchFeature>> listeners) {}
