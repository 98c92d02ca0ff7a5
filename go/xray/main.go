// Command xray is Covey's VPN core: the Xray library, with two additions. Under the
// command "serve", every connection passes through a tracker that knows its user, can close it,
// and counts its bytes while the kernel forwards them (docs/decisions/0098). A guard keeps one
// client from harming the others (docs/decisions/0115).
//
// The command "run" is plain Xray, which Covey uses as a client. The command "check-site" tests a
// masquerade site. The other commands are Xray's own.
package main

import (
	"fmt"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	"github.com/xtls/xray-core/common/cmdarg"
	"github.com/xtls/xray-core/core"
	"github.com/xtls/xray-core/main/commands/base"
	_ "github.com/xtls/xray-core/main/distro/all"
)

func main() {
	base.RootCommand.Long = "Covey's VPN core, which is built on Xray."
	base.RootCommand.Commands = append(base.RootCommand.Commands,
		serveCommand(), runCommand(), checkSiteCommand(), versionCommand())
	base.Execute()
}

func serveCommand() *base.Command {
	command := &base.Command{
		UsageLine: "{{.Exec}} serve [-config FILE] [-control SOCKET] [-events SOCKET]",
		Short:     "Serve users under the control of Covey's agent",
	}
	config := command.Flag.String("config", "", "Xray's configuration")
	control := command.Flag.String("control", "", "the Unix socket on which to take requests")
	events := command.Flag.String("events", "", "the Unix socket to which to report connections")
	command.Run = func(*base.Command, []string) {
		report := startReporter(*events)
		guard := installGuard(func(found incident) { report(found) }, os.Stderr, reportInterval)
		instance, tracker, err := newTrackedInstance(load(*config), guard, report)
		check(err)
		check(listenForRequests(*control, tracker))
		runUntilSignal(instance)
	}
	return command
}

func runCommand() *base.Command {
	command := &base.Command{
		UsageLine: "{{.Exec}} run [-test] [-config FILE]",
		Short:     "Run plain Xray",
	}
	config := command.Flag.String("config", "stdin:", "Xray's configuration")
	command.Flag.StringVar(config, "c", "stdin:", "short for -config")
	test := command.Flag.Bool("test", false, "only check the configuration")
	command.Run = func(*base.Command, []string) {
		instance, err := core.New(load(*config))
		check(err)
		if *test {
			fmt.Println("Configuration OK.")
			return
		}
		runUntilSignal(instance)
	}
	return command
}

func versionCommand() *base.Command {
	return &base.Command{
		UsageLine: "{{.Exec}} version",
		Short:     "Print the version of Xray",
		Run:       func(*base.Command, []string) { fmt.Printf("Xray %s (for Covey)\n", core.Version()) },
	}
}

func load(file string) *core.Config {
	config, err := core.LoadConfig("auto", cmdarg.Arg{file})
	check(err)
	return config
}

func runUntilSignal(instance *core.Instance) {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	check(instance.Start())
	defer instance.Close()
	debug.FreeOSMemory()
	<-signals
	// The agent raises an alarm for an exit without this line.
	fmt.Fprintln(os.Stderr, "Stopped by a signal.")
}

func check(err error) {
	if err != nil {
		base.Fatalf("Failed to start: %v", err)
	}
}
