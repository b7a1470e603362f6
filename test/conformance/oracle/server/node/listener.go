package main

import (
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync"

	"k8s.io/client-go/util/cert"
)

// listener is the kubelet's port. The kubelet counts as running while it is open.
type listener struct {
	address string
	config  *tls.Config
	handler http.Handler

	mu     sync.Mutex
	socket net.Listener
	// Includes upgraded connections, which http.Server.Close would leave open.
	connections []net.Conn
}

func newListener(port int, clientCertFile string, handler http.Handler) *listener {
	apiServer := must(cert.CertsFromFile(clientCertFile))[0]
	certificate, key, err := cert.GenerateSelfSignedCertKey(loopback, nil, nil)
	check(err)
	config := &tls.Config{
		Certificates: []tls.Certificate{must(tls.X509KeyPair(certificate, key))},
		ClientAuth:   tls.RequireAnyClientCert,
		VerifyConnection: func(state tls.ConnectionState) error {
			if !state.PeerCertificates[0].Equal(apiServer) {
				return errors.New("the client is not the oracle's API server")
			}
			return nil
		},
	}
	return &listener{address: fmt.Sprintf("%s:%d", loopback, port), config: config, handler: handler}
}

func (l *listener) start() (err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.socket != nil {
		return nil
	}
	if l.socket, err = net.Listen("tcp", l.address); err != nil {
		return err
	}
	server := &http.Server{Handler: l.handler, TLSConfig: l.config.Clone(), ConnState: l.track}
	go server.ServeTLS(l.socket, "", "")
	return nil
}

// kill closes the sockets below TLS, as the kernel does for a dead process.
func (l *listener) kill() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.socket == nil {
		return
	}
	l.socket.Close()
	for _, connection := range l.connections {
		connection.Close()
	}
	l.socket, l.connections = nil, nil
}

func (l *listener) isRunning() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.socket != nil
}

func (l *listener) track(connection net.Conn, state http.ConnState) {
	if state != http.StateNew {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.socket == nil {
		connection.Close()
		return
	}
	l.connections = append(l.connections, connection.(*tls.Conn).NetConn())
}
