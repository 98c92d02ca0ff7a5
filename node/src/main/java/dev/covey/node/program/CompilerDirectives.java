package dev.covey.node.program;

import java.lang.management.ManagementFactory;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * Tells the JVM which code to optimize (decision 55), as {@code jcmd Compiler.directives_add} does. The option
 * {@code -XX:CompilerDirectivesFile} would print a line on the standard output.
 */
public final class CompilerDirectives {

    /** The system property in which the launcher names the file. */
    public static final String FILE = "covey.compilerDirectives";

    private CompilerDirectives() {}

    /** Adds the directives of a file. One that cannot be read changes nothing. */
    public static void add(String file) {
        try {
            var commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
            Object[] arguments = {new String[] {file}};
            String[] signature = {String[].class.getName()};
            ManagementFactory.getPlatformMBeanServer().invoke(commands, "compilerDirectivesAdd", arguments, signature);
        } catch (JMException e) {
            throw new IllegalStateException("This Java takes no compiler directives.", e);
        }
    }
}
