package main

import (
	"os"
	"syscall"
	"time"
)

const (
	reservedBytes   = 16 << 20
	reserveInterval = 10 * time.Second
	keepSize        = 1 // FALLOC_FL_KEEP_SIZE in fallocate(2)
)

// keepReserve allocates disk space ahead of the database's file, as etcd does for its log. No other
// program can take that space, so a disk that fills does not stop the database at once. A file
// system that is full, or cannot do this, leaves things as they are.
func keepReserve(path string) {
	for ; ; time.Sleep(reserveInterval) {
		if file, err := os.OpenFile(path, os.O_WRONLY, 0); err == nil {
			if info, err := file.Stat(); err == nil &&
				info.Sys().(*syscall.Stat_t).Blocks*512 < info.Size()+reservedBytes/2 {
				syscall.Fallocate(int(file.Fd()), keepSize, 0, info.Size()+reservedBytes)
			}
			file.Close()
		}
	}
}
