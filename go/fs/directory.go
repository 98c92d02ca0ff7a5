package main

import (
	"context"
	"maps"
	"path"
	"slices"
	"syscall"
	"time"

	"github.com/hanwen/go-fuse/v2/fs"
	"github.com/hanwen/go-fuse/v2/fuse"
	"golang.org/x/sys/unix"
)

const (
	blockBytes = 4096
	// The kernel caches the names and attributes of directories this long, and nothing of files.
	cacheTimeout = 100 * time.Millisecond
)

var rootEntry = entry{
	Type:       "directory",
	Attributes: attributes{new(uint32(0o755)), "root", "root", time.Now()},
}

// node is what files and directories have in common.
type node struct {
	fs.Inode
	agent *client
}

// location returns the node's path, and false if it was unlinked.
func (n *node) location() (string, bool) {
	result := ""
	for at := &n.Inode; !at.IsRoot(); {
		name, parent := at.Parent()
		if parent == nil {
			return "", false
		}
		result, at = path.Join(name, result), parent
	}
	return result, true
}

func (n *node) query(operation string) (reply, syscall.Errno) {
	at, linked := n.location()
	if !linked {
		return reply{}, syscall.ENOENT
	}
	return n.agent.query(operation, at)
}

func (n *node) update(ctx context.Context, a attributes) syscall.Errno {
	at, linked := n.location()
	if !linked || a == (attributes{}) {
		return 0
	}
	return n.agent.commit(author(ctx), change{Action: "update", Path: at, attributes: a})
}

func (n *node) Statfs(_ context.Context, out *fuse.StatfsOut) syscall.Errno {
	rep, errno := n.agent.query("usage", "")
	out.Bsize, out.Frsize, out.NameLen = blockBytes, blockBytes, 255
	out.Blocks = rep.CapacityBytes / blockBytes
	out.Bfree = (rep.CapacityBytes - min(rep.UsedBytes, rep.CapacityBytes)) / blockBytes
	out.Bavail = out.Bfree
	return errno
}

// dirNode is a directory. go-fuse refuses links and devices because it has no methods for them.
type dirNode struct{ node }

var _ interface {
	fs.NodeStatfser
	fs.NodeGetattrer
	fs.NodeSetattrer
	fs.NodeLookuper
	fs.NodeReaddirer
	fs.NodeMkdirer
	fs.NodeCreater
	fs.NodeUnlinker
	fs.NodeRmdirer
	fs.NodeRenamer
	fs.NodeFsyncer
} = (*dirNode)(nil)

func (d *dirNode) child(name string) string { return path.Join(d.Path(d.Root()), name) }

// file returns the child if it is a file that the kernel knows, and otherwise nil.
func (d *dirNode) file(name string) (file *fileNode) {
	if child := d.GetChild(name); child != nil {
		file, _ = child.Operations().(*fileNode)
	}
	return file
}

// newFiles returns the names of open files that the cluster does not have yet.
func (d *dirNode) newFiles() (names []string) {
	for name := range d.Children() {
		if file := d.file(name); file != nil && file.isNew() {
			names = append(names, name)
		}
	}
	return names
}

func (d *dirNode) Getattr(_ context.Context, _ fs.FileHandle, out *fuse.AttrOut) syscall.Errno {
	out.SetTimeout(cacheTimeout)
	if d.IsRoot() {
		rootEntry.fill(&out.Attr)
		return 0
	}
	rep, errno := d.query("stat")
	if errno == 0 {
		rep.Entry.fill(&out.Attr)
	}
	return errno
}

// Setattr ignores times on the root, whose attributes are fixed, so that cp -a can copy into it.
func (d *dirNode) Setattr(ctx context.Context, _ fs.FileHandle, in *fuse.SetAttrIn,
	out *fuse.AttrOut) syscall.Errno {
	a, errno := requested(in)
	if errno != 0 {
		return errno
	}
	if !d.IsRoot() {
		errno = d.update(ctx, a)
	} else if a = rootEntry.Attributes.with(a); *a.Mode != *rootEntry.Attributes.Mode ||
		a.Owner != "root" || a.Group != "root" {
		errno = syscall.EPERM
	}
	if errno != 0 {
		return errno
	}
	return d.Getattr(ctx, nil, out)
}

func (d *dirNode) Lookup(ctx context.Context, name string,
	out *fuse.EntryOut) (*fs.Inode, syscall.Errno) {
	if file := d.file(name); file != nil {
		if e := file.unsaved.Load(); e != nil {
			e.fill(&out.Attr)
			return &file.Inode, 0
		}
	}
	rep, errno := d.agent.query("stat", d.child(name))
	if errno != 0 {
		return nil, errno
	}
	rep.Entry.fill(&out.Attr)
	if rep.Entry.fileType() == syscall.S_IFDIR {
		out.SetEntryTimeout(cacheTimeout)
	}
	return d.inode(ctx, name, rep.Entry.fileType()), 0
}

// inode reuses a name's inode, to which the kernel attaches locks and watches.
func (d *dirNode) inode(ctx context.Context, name string, fileType uint32) *fs.Inode {
	if known := d.GetChild(name); known != nil && known.Mode() == fileType {
		return known
	}
	if fileType == syscall.S_IFDIR {
		return d.NewInode(ctx, &dirNode{node{agent: d.agent}}, fs.StableAttr{Mode: fileType})
	}
	return d.NewInode(ctx, &fileNode{node: node{agent: d.agent}}, fs.StableAttr{Mode: fileType})
}

func (d *dirNode) Readdir(context.Context) (fs.DirStream, syscall.Errno) {
	types := map[string]uint32{".": syscall.S_IFDIR, "..": syscall.S_IFDIR}
	for _, name := range d.newFiles() {
		types[name] = syscall.S_IFREG
	}
	rep, errno := d.query("list")
	for _, e := range rep.Entries {
		types[path.Base(e.Path)] = e.fileType()
	}
	var list []fuse.DirEntry
	for _, name := range slices.Sorted(maps.Keys(types)) {
		list = append(list, fuse.DirEntry{Name: name, Mode: types[name]})
	}
	return fs.NewListDirStream(list), errno
}

func (d *dirNode) Mkdir(ctx context.Context, name string, mode uint32,
	out *fuse.EntryOut) (*fs.Inode, syscall.Errno) {
	a, errno := initial(ctx, mode)
	if errno == 0 {
		mkdir := change{Action: "mkdir", Path: d.child(name), attributes: a}
		errno = d.agent.commit(author(ctx), mkdir)
	}
	if errno != 0 {
		return nil, errno
	}
	entry{Type: "directory", Attributes: a}.fill(&out.Attr)
	return d.inode(ctx, name, syscall.S_IFDIR), 0
}

// Create keeps the file local until it is closed, so other nodes never see it empty. O_EXCL is the
// exception: programs use it as a lock, so the master decides it at once.
func (d *dirNode) Create(ctx context.Context, name string, flags, mode uint32,
	out *fuse.EntryOut) (*fs.Inode, fs.FileHandle, uint32, syscall.Errno) {
	a, errno := initial(ctx, mode)
	if errno == 0 {
		errno = d.agent.prepareWrite(d.child(name))
	}
	if errno != 0 {
		return nil, nil, 0, errno
	}
	if _, errno := d.agent.query("stat", d.child(name)); errno == 0 {
		// Another node has just created it. ESTALE makes the kernel look it up again.
		return nil, nil, 0, syscall.ESTALE
	}
	file := &fileNode{node: node{agent: d.agent}}
	file.draft = &draft{base: entry{Attributes: a}, changed: a, data: []byte{}, dirty: true}
	if file.draft.exclusive = flags&syscall.O_EXCL != 0; file.draft.exclusive {
		claimed, errno := d.agent.claim(author(ctx), d.child(name), a)
		if errno != 0 {
			return nil, nil, 0, errno
		}
		if claimed {
			file.draft.saved()
		}
	}
	h := file.newWriter(ctx)
	h.appends = flags&syscall.O_APPEND != 0
	file.publish()
	file.draft.entry().fill(&out.Attr)
	return d.NewInode(ctx, file, fs.StableAttr{Mode: syscall.S_IFREG}), h, fuse.FOPEN_DIRECT_IO, 0
}

func (d *dirNode) Unlink(ctx context.Context, name string) (errno syscall.Errno) {
	file := d.file(name)
	if file != nil {
		defer file.lock()()
	}
	if file == nil || !file.isNew() {
		errno = d.agent.commit(author(ctx), change{Action: "delete", Path: d.child(name)})
	}
	if errno == 0 {
		d.RmChild(name) // under the lock, so that a concurrent close does not save the file
	}
	return errno
}

func (d *dirNode) Rmdir(ctx context.Context, name string) syscall.Errno {
	if child := d.GetChild(name); child != nil && child.IsDir() &&
		len(child.Operations().(*dirNode).newFiles()) > 0 {
		return syscall.ENOTEMPTY
	}
	return d.Unlink(ctx, name)
}

func (d *dirNode) Rename(ctx context.Context, name string, parent fs.InodeEmbedder,
	newName string, flags uint32) syscall.Errno {
	rename := change{Action: "rename", Path: d.child(name)}
	rename.Target = parent.(*dirNode).child(newName)
	if flags == unix.RENAME_NOREPLACE {
		rename.ExpectedDigest = new("")
	} else if flags != 0 {
		return syscall.EINVAL
	} else {
		rename.ExpectedDigest = recentReads.digest(caller(ctx).Pid, rename.Target)
	}
	file := d.file(name)
	if file != nil {
		defer file.lock()()
		if file.unsaved.Load() != nil {
			if errno := file.save(file.draft, author(ctx)); errno != 0 {
				return errno
			}
		}
	}
	var errno syscall.Errno
	if file != nil && isBackup(caller(ctx).Pid, rename) {
		errno = d.renameToBackup(ctx, name, rename)
	} else {
		errno = d.agent.commit(author(ctx), rename)
	}
	// After ESTALE the kernel repeats the rename, and that must fail too.
	if errno == 0 {
		recentReads.forget(caller(ctx).Pid, rename.Target)
	}
	return errno
}

// Fsync has nothing to do: changes to a directory are committed before they return.
func (d *dirNode) Fsync(context.Context, fs.FileHandle, uint32) syscall.Errno { return 0 }
