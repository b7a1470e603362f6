package main

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"time"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubecontainer "k8s.io/kubernetes/pkg/kubelet/container"
	utilexec "k8s.io/utils/exec"
)

// process is one run of a container. Its children and execs share its process
// group, which is killed when it exits.
type process struct {
	id             string
	spec           *v1.Container
	command        *exec.Cmd
	log            logFile
	stdin          io.WriteCloser
	stdout, stderr output
	startedAt      metav1.Time
	// Closed when the log is complete and result is set.
	exited chan struct{}
	result *v1.ContainerStateTerminated
}

func startProcess(spec *v1.Container, hostname, folder string) *process {
	p := &process{
		id:        strings.ToLower(rand.Text()),
		spec:      spec,
		command:   newCommand(spec, hostname, folder),
		startedAt: metav1.NewTime(nodeTime()),
		exited:    make(chan struct{}),
	}
	if err := p.start(); err != nil {
		p.finish(128, "StartError", err.Error())
	} else {
		go p.wait()
	}
	return p
}

func newCommand(spec *v1.Container, hostname, folder string) *exec.Cmd {
	env := []string{"PATH=" + os.Getenv("PATH"), "HOME=" + folder, "HOSTNAME=" + hostname}
	for _, variable := range spec.Env {
		env = append(env, variable.Name+"="+variable.Value)
	}
	words := kubecontainer.ExpandContainerCommandOnlyStatic(slices.Concat(spec.Command, spec.Args), spec.Env)
	command := exec.Command(words[0], words[1:]...)
	command.Dir, command.Env = folder, env
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	return command
}

func (p *process) start() (err error) {
	err = errors.Join(
		os.MkdirAll(p.command.Dir, 0o700),
		p.log.open(logPath(p.id)),
		p.stdout.open(&p.log, "stdout"),
		p.stderr.open(&p.log, "stderr"),
	)
	if err == nil && p.spec.Stdin {
		p.stdin, err = p.command.StdinPipe()
	}
	if err != nil {
		return err
	}
	p.command.Stdout, p.command.Stderr = p.stdout.pipe, p.stderr.pipe
	return p.command.Start()
}

func (p *process) wait() {
	p.command.Wait()
	p.kill()
	if code := exitCode(p.command.ProcessState); code == 0 {
		p.finish(0, "Completed", "")
	} else {
		p.finish(code, "Error", "")
	}
}

func (p *process) finish(code int, reason, message string) {
	p.stdout.drain()
	p.stderr.drain()
	p.log.close()
	p.result = &v1.ContainerStateTerminated{
		ContainerID: p.containerID(),
		ExitCode:    int32(code),
		Reason:      reason,
		Message:     message,
		StartedAt:   p.startedAt,
		FinishedAt:  metav1.NewTime(nodeTime()),
	}
	close(p.exited)
}

func (p *process) containerID() string { return "process://" + p.id }

func (p *process) isRunning() bool {
	select {
	case <-p.exited:
		return false
	default:
		return true
	}
}

func (p *process) terminate(grace time.Duration) {
	if p.isRunning() {
		p.command.Process.Signal(syscall.SIGTERM)
		time.AfterFunc(grace, p.kill)
	}
}

func (p *process) kill() {
	if p.isRunning() {
		syscall.Kill(-p.command.Process.Pid, syscall.SIGKILL)
	}
}

// exec runs a command to its end, even if the client disconnects.
func (p *process) exec(words []string, stdin io.Reader, stdout, stderr io.Writer) error {
	if len(words) == 0 {
		return errors.New("the command is empty")
	}
	command := exec.Command(words[0], words[1:]...)
	command.Dir, command.Env = p.command.Dir, p.command.Env
	command.Stdout, command.Stderr = stdout, stderr
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pgid: p.command.Process.Pid}
	if stdin != nil {
		// With command.Stdin, Run would also wait for the client to close its input.
		pipe, err := command.StdinPipe()
		if err != nil {
			return err
		}
		go func() {
			io.Copy(pipe, stdin)
			pipe.Close()
		}()
	}
	err := command.Run()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		code := exitCode(exit.ProcessState)
		return utilexec.CodeExitError{Code: code, Err: fmt.Errorf("exit code %d", code)}
	}
	return err
}

// attach returns when the process exits. The end of the client's input closes
// the process's stdin if the container has stdinOnce, and detaches otherwise.
func (p *process) attach(stdin io.Reader, stdout, stderr io.Writer) {
	defer p.stdout.subscribe(stdout)()
	defer p.stderr.subscribe(stderr)()
	detached := make(chan struct{})
	if stdin != nil && p.stdin != nil {
		go func() {
			io.Copy(p.stdin, stdin)
			if p.spec.StdinOnce {
				p.stdin.Close()
			} else {
				close(detached)
			}
		}()
	}
	select {
	case <-p.exited:
	case <-detached:
	}
}

func exitCode(state *os.ProcessState) int {
	if status := state.Sys().(syscall.WaitStatus); status.Signaled() {
		return 128 + int(status.Signal())
	}
	return state.ExitCode()
}
