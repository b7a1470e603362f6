package main

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"time"

	cri "k8s.io/cri-api/pkg/apis/runtime/v1"
)

// A longer line is split into partial records.
const maxRecordBytes = 16 * 1024

// logFile writes a container's output in the CRI format.
type logFile struct {
	mu   sync.Mutex
	file *os.File
}

// Each log has its own folder, because upstream's reader watches the folder.
func logPath(id string) string { return filepath.Join("logs", id, "output.log") }

func (l *logFile) open(path string) (err error) {
	if err = os.MkdirAll(filepath.Dir(path), 0o700); err == nil {
		l.file, err = os.Create(path)
	}
	return err
}

func (l *logFile) copyFrom(source io.Reader, stream string) {
	reader := bufio.NewReaderSize(source, maxRecordBytes)
	for {
		chunk, err := reader.ReadSlice('\n')
		if line, isFull := bytes.CutSuffix(chunk, []byte("\n")); isFull {
			l.append(stream, cri.LogTagFull, line)
		} else if len(chunk) > 0 {
			l.append(stream, cri.LogTagPartial, chunk)
		}
		if err != nil && err != bufio.ErrBufferFull {
			return
		}
	}
}

func (l *logFile) append(stream string, tag cri.LogTag, content []byte) {
	l.mu.Lock()
	defer l.mu.Unlock()
	fmt.Fprintf(l.file, "%s %s %s %s\n", nodeTime().UTC().Format(time.RFC3339Nano), stream, tag, content)
}

// rotate renames the file and starts an empty one. The log endpoint reads only the new file.
func (l *logFile) rotate() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	path := l.file.Name()
	if err := os.Rename(path, path+".rotated"); err != nil {
		return err
	}
	l.file.Close()
	return l.open(path)
}

func (l *logFile) close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.file.Close()
}
