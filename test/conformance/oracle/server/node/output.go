package main

import (
	"io"
	"os"
	"sync"
)

// output copies a process's stdout or stderr to its log and to attached clients.
type output struct {
	// The end that the process writes to.
	pipe    *os.File
	copying sync.WaitGroup
	clients sync.Map
}

func (o *output) open(log *logFile, stream string) error {
	reader, writer, err := os.Pipe()
	if err != nil {
		return err
	}
	o.pipe = writer
	o.copying.Go(func() {
		defer reader.Close()
		log.copyFrom(io.TeeReader(reader, o), stream)
	})
	return nil
}

func (o *output) drain() {
	o.pipe.Close()
	o.copying.Wait()
}

func (o *output) subscribe(client io.Writer) (unsubscribe func()) {
	if client != nil {
		o.clients.Store(client, nil)
	}
	return func() { o.clients.Delete(client) }
}

func (o *output) Write(data []byte) (int, error) {
	for client := range o.clients.Range {
		if _, err := client.(io.Writer).Write(data); err != nil {
			o.clients.Delete(client)
		}
	}
	return len(data), nil
}
