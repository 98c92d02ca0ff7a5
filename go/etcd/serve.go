package main

import (
	"context"
	"log"
	"net"
	"os"
	"os/signal"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/version"
	"go.etcd.io/etcd/server/v3/embed"
	"go.etcd.io/etcd/server/v3/etcdserver"
	"go.etcd.io/etcd/server/v3/etcdserver/api/v3rpc"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/grpc"
)

// The member outlives Covey for this long, so that a restarted Covey finds it running.
const orphanSeconds = 30

// serve runs the member. Unlike etcd's own listener, this one also answers on a learner and before
// there is a quorum, so that every master can read its own copy at any time.
func serve(config *embed.Config) {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGTERM, syscall.SIGINT)
	etcd, err := embed.StartEtcd(config)
	check(err)
	member := etcd.Server
	go keepReserve(member.Cfg.BackendPath())
	admin := &maintenance{MaintenanceServer: v3rpc.NewMaintenanceServer(member, nil), member: member}
	server := grpc.NewServer(grpc.NumStreamWorkers(32), grpc.StaticStreamWindowSize(4<<20),
		grpc.StaticConnWindowSize(4<<20))
	pb.RegisterKVServer(server, v3rpc.NewQuotaKVServer(member))
	pb.RegisterWatchServer(server, v3rpc.NewWatchServer(member))
	pb.RegisterClusterServer(server, v3rpc.NewClusterServer(member))
	pb.RegisterMaintenanceServer(server, admin)
	server.RegisterService(&memberService, admin)
	os.Remove("client")
	listener, err := net.Listen("unix", "client")
	check(err)
	go server.Serve(listener)

	defer member.HardStop()
	defer server.Stop()
	for admin.idleSeconds.Add(1) <= orphanSeconds {
		select {
		case <-time.After(time.Second):
			_, err := os.Stat(config.Dir)
			check(err)
		case <-signals:
			return
		case <-member.StopNotify():
			log.Print("this member was removed from its cluster")
			return
		case err := <-etcd.Err():
			check(err)
		}
	}
}

type maintenance struct {
	pb.MaintenanceServer
	member      *etcdserver.EtcdServer
	idleSeconds atomic.Int64
	mu          sync.Mutex // guards applied
	applied     uint64
}

// appliedIndex also counts a snapshot from the leader. etcd's own index stays behind it until the
// next write, so a new member of an idle cluster would not seem to catch up.
func (m *maintenance) appliedIndex() uint64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	committed := m.member.CommittedIndex()
	select {
	case <-m.member.ApplyWait(committed):
		m.applied = max(m.applied, committed)
	default:
	}
	return max(m.applied, m.member.AppliedIndex())
}

// Status also tells this process that Covey still runs. It replaces etcd's own, which panics while
// a new member has not yet applied its own admission.
func (m *maintenance) Status(context.Context, *pb.StatusRequest) (*pb.StatusResponse, error) {
	m.idleSeconds.Store(0)
	status := &pb.StatusResponse{
		Version:          version.Cluster(version.Version),
		Leader:           m.member.Lead(),
		RaftTerm:         m.member.Term(),
		RaftAppliedIndex: m.appliedIndex(),
		RaftIndex:        m.member.CommittedIndex(),
		DbSizeInUse:      m.member.Backend().SizeInUse(),
	}
	// Read last, so that the revision includes all of the applied index.
	status.Header = &pb.ResponseHeader{
		ClusterId: uint64(m.member.Cluster().ID()),
		MemberId:  uint64(m.member.MemberID()),
		Revision:  m.member.KV().Rev(),
	}
	return status, nil
}

// MoveLeader to a follower itself starts an election at once (Ongaro, "Consensus: Bridging Theory
// and Practice", 3.10). Covey asks for that when it knows that the leader's process has ended.
func (m *maintenance) MoveLeader(
	ctx context.Context, r *pb.MoveLeaderRequest,
) (*pb.MoveLeaderResponse, error) {
	self := uint64(m.member.MemberID())
	if r.TargetID != self {
		return m.MaintenanceServer.MoveLeader(ctx, r)
	}
	now := &raftpb.Message{Type: raftpb.MsgTimeoutNow.Enum(), From: &self, To: &self}
	return &pb.MoveLeaderResponse{}, m.member.Process(ctx, now)
}

// memberService adds what etcd's API lacks; store/src/main/proto/etcd.proto declares it.
var memberService = grpc.ServiceDesc{
	ServiceName: "etcdserverpb.CoveyMember",
	HandlerType: (*any)(nil),
	Methods:     []grpc.MethodDesc{{MethodName: "AwaitChange", Handler: awaitChange}},
}

// awaitChange returns once the leader, the term or an index differs from the status in the request.
// etcd announces only a new leader, but reading the rest here is far cheaper than a call of Status.
func awaitChange(
	server any, ctx context.Context, decode func(any) error, _ grpc.UnaryServerInterceptor,
) (any, error) {
	admin := server.(*maintenance)
	member, known := admin.member, &pb.StatusResponse{}
	if err := decode(known); err != nil {
		return nil, err
	}
	tick := time.NewTicker(200 * time.Millisecond)
	defer tick.Stop()
	for member.Lead() == known.Leader && member.Term() == known.RaftTerm &&
		member.CommittedIndex() == known.RaftIndex && admin.appliedIndex() == known.RaftAppliedIndex {
		select {
		case <-member.LeaderChangedNotify():
		case <-tick.C:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return &pb.StatusRequest{}, nil
}
