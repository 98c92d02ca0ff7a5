package dev.covey.model;

/** The desired state of a resource, as declared by its owner. */
public sealed interface ResourceSpec
        permits ClusterSpec,
                NodeSpec,
                JoinStringSpec,
                InboundSpec,
                RouteSpec,
                UserSpec,
                ImageSpec,
                CloudSpec,
                FlavorSpec,
                InstanceSpec,
                VolumeSpec,
                PoolSpec,
                RepositorySpec,
                KeypairSpec,
                SecretSpec,
                NetworkSpec,
                SegmentSpec,
                DomainSpec,
                LoadBalancerSpec,
                OperationSpec,
                EventSpec,
                AdminSpec,
                SessionSpec,
                TokenSpec,
                AuditSpec {}
