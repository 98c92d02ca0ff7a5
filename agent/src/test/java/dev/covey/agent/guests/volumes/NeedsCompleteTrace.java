package dev.covey.agent.guests.volumes;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.opentest4j.TestAbortedException;

/**
 * Marks a test of a {@link MountedVolumesFixture} that expects Covey to copy only the changes. Some kernels withhold
 * one event in thousands under load, and Covey then rightly reads everything. A run that fails after such a gap counts
 * as skipped, and the test begins again. Any other failure is final, and so is that of the last run.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@TestTemplate
@ExtendWith(NeedsCompleteTrace.TraceRuns.class)
@interface NeedsCompleteTrace {

    /** Provides the runs, each after the one before has ended. */
    final class TraceRuns implements TestTemplateInvocationContextProvider {

        private static final int MAX_RUNS = 6;

        private int spoiled;

        @Override
        public boolean supportsTestTemplate(ExtensionContext context) {
            return true;
        }

        @Override
        public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
            return IntStream.iterate(0, run -> run == spoiled, run -> run + 1)
                    .mapToObj(_ -> new TestTemplateInvocationContext() {
                        @Override
                        public List<Extension> getAdditionalExtensions() {
                            return List.of((TestExecutionExceptionHandler) TraceRuns.this::failed);
                        }
                    });
        }

        private void failed(ExtensionContext context, Throwable failure) throws Throwable {
            if (spoiled + 1 == MAX_RUNS || !((MountedVolumesFixture) context.getRequiredTestInstance()).traceHadGap()) {
                throw failure;
            }
            spoiled++;
            throw new TestAbortedException("the kernel's trace lacked a write, so the test began again", failure);
        }
    }
}
