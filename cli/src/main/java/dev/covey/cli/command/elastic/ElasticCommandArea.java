package dev.covey.cli.command.elastic;

import dev.covey.cli.command.CommandArea;
import dev.covey.cli.command.CommandRegistry;
import dev.covey.cli.command.HelpSection;
import java.time.InstantSource;

/** The commands for services, jobs, elastic clusters, load balancers and clouds. */
public final class ElasticCommandArea implements CommandArea {

    @Override
    public void addTo(CommandRegistry registry, InstantSource clock) {
        registry.listIn(HelpSection.APPLICATIONS, "project service job");
        registry.group("project", () -> new ProjectCommands(clock));
        registry.listIn(HelpSection.INSTANCES, "loadbalancer cloud");
        registry.group("cluster", () -> new ClusterCommands(clock));
        registry.nest("cluster", () -> new DomainCommands());
        registry.group("service", () -> new ServiceCommands(clock));
        registry.nest("service", () -> new ServiceDomainCommands());
        registry.group("job", () -> new JobCommands(clock));
        registry.nest("instance", () -> new InstanceDomainCommands());
        registry.group("cloud", () -> new CloudCommands());
        registry.hook("cloud create", () -> new CloudLoginOptions());
    }
}
