// Command covey-fs mounts a node's replicated configuration files with FUSE.
//
// It holds only the files that are open. Everything else comes from the node's agent, through a
// Unix socket. It prints "mounted" when it is ready, and unmounts when its standard input closes.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/hanwen/go-fuse/v2/fs"
	"github.com/hanwen/go-fuse/v2/fuse"
)

var (
	managed = flag.Bool("managed", false, "create the mount point, and remove it afterwards")
	outside = flag.String("outside", "", "refuse a mount point in this data `directory`")
)

// mountPoint is the mounted directory with symbolic links resolved, as /proc shows it.
var mountPoint string

func main() {
	log.SetFlags(0)
	flag.Parse()
	if flag.NArg() != 2 {
		log.Fatal("usage: covey-fs [flags] SOCKET DIRECTORY")
	}
	if err := run(flag.Arg(0), flag.Arg(1)); err != nil {
		log.Fatal(err)
	}
}

func run(socket, directory string) error {
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP)
	signal.Ignore(syscall.SIGPIPE)
	if err := prepare(directory); err != nil {
		return err
	}
	if *managed {
		// An empty directory would accept writes that never reach the cluster.
		defer syscall.Rmdir(directory)
	}
	server, err := fs.Mount(directory, &dirNode{node{agent: newClient(socket)}}, &fs.Options{
		NullPermissions: true,
		RootStableAttr:  &fs.StableAttr{Ino: 1},
		MountOptions: fuse.MountOptions{
			Name:               "covey",
			FsName:             "covey",
			Options:            []string{"default_permissions", "nosuid", "nodev", "noexec"},
			AllowOther:         os.Geteuid() == 0,
			DirectMountStrict:  os.Geteuid() == 0,
			DisableXAttrs:      true,
			DisableReadDirPlus: true,
			ExtraCapabilities:  fuse.CAP_ATOMIC_O_TRUNC,
		},
	})
	if err != nil {
		return fmt.Errorf("mounting needs /dev/fuse, and root or the package fuse3: %w", err)
	}
	fmt.Println("mounted")

	unmounted := make(chan struct{})
	go func() {
		server.Wait()
		close(unmounted)
	}()
	go func() {
		io.Copy(io.Discard, os.Stdin)
		stop <- syscall.SIGHUP
	}()
	select {
	case <-unmounted:
		return nil
	case <-stop:
		return detach(directory)
	}
}

// prepare checks the mount point, and removes a mount that a killed process has left on it.
func prepare(directory string) error {
	if errors.Is(syscall.Statfs(directory, new(syscall.Statfs_t)), syscall.ENOTCONN) {
		if err := detach(directory); err != nil {
			return err
		}
	}
	if *managed {
		syscall.Umask(0o022)
		if err := os.MkdirAll(directory, 0o755); err != nil {
			return err
		}
	}
	var err error
	if mountPoint, err = filepath.EvalSymlinks(directory); err != nil || *managed {
		return err
	}
	// Erasing the data directory would otherwise delete the files on all nodes.
	if *outside != "" && strings.HasPrefix(mountPoint+"/", *outside+"/") {
		return errors.New("it is inside the data directory")
	}
	entries, err := os.ReadDir(directory)
	if len(entries) > 0 {
		return errors.New("it is not empty")
	}
	return err
}

// detach unmounts even if files are open.
func detach(directory string) error {
	if os.Geteuid() == 0 {
		return syscall.Unmount(directory, syscall.MNT_DETACH)
	}
	return exec.Command("fusermount3", "-uz", directory).Run()
}
