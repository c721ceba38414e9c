// Package apache runs brokers of Apache Kafka on 127.0.0.1. It needs a JDK, and Maven to
// download Kafka.
package apache

import (
	"context"
	"crypto/sha256"
	_ "embed"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"text/template"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"muster/grader/lab/internal/wait"
)

const (
	// clusterID can be any 16 bytes in base64.
	clusterID = "bXVzdGVyLWludGVyb3AtMQ"

	// startTimeout is enough for three brokers on a busy laptop.
	startTimeout = 4 * time.Minute
)

var (
	//go:embed pom.xml
	pom []byte

	//go:embed server.properties
	propertiesText string
	properties     = template.Must(template.New("properties").Parse(propertiesText))
)

// ErrNotInstalled means that Java or Maven is missing.
var ErrNotInstalled = errors.New("to run Apache Kafka, install JDK 25 and Maven 3.10")

// Config describes the brokers to start.
type Config struct {
	Brokers int

	// Port is the port of the first broker. The other brokers use the following ports. If Port is
	// 0, all brokers use any free ports.
	Port int

	// NewGroupDelay is the brokers' group.initial.rebalance.delay.ms.
	NewGroupDelay time.Duration

	Progress func(activity string)
}

// Broker is a process that is both a broker and a controller.
type Broker struct {
	ID         int
	Address    string // Address is where clients connect.
	Controller string // Controller is where the other controllers connect.
	Process    *os.Process
}

// Kafka is a set of running brokers. It must be closed.
type Kafka struct {
	Brokers []Broker

	jars    string // jars is the folder of Kafka's jar files.
	data    string // data is the folder for everything that the brokers write.
	running sync.WaitGroup
}

// Start downloads Kafka if necessary, starts the brokers, and waits until all are ready.
func Start(ctx context.Context, config Config) (*Kafka, error) {
	for _, command := range []string{"java", "mvn"} {
		if _, err := exec.LookPath(command); err != nil {
			return nil, fmt.Errorf("there is no command %s: %w", command, ErrNotInstalled)
		}
	}

	config.Progress("downloading Apache Kafka")
	jars, err := download(ctx)
	if err != nil {
		return nil, err
	}

	config.Progress("starting Apache Kafka, which can take a minute")
	brokers, err := chooseAddresses(config)
	if err != nil {
		return nil, err
	}
	data, err := os.MkdirTemp("", "muster-kafka-")
	if err != nil {
		return nil, err
	}
	k := &Kafka{Brokers: brokers, jars: jars, data: data}
	if err := k.start(ctx, config); err != nil {
		return nil, errors.Join(err, k.Close())
	}
	return k, nil
}

// Addresses returns where clients find the brokers.
func (k *Kafka) Addresses() []string {
	var addresses []string
	for _, b := range k.Brokers {
		addresses = append(addresses, b.Address)
	}
	return addresses
}

// Close kills the brokers and deletes their data.
func (k *Kafka) Close() error {
	for _, b := range k.Brokers {
		if b.Process != nil {
			_ = b.Process.Kill() // Kill fails if the broker has already ended.
		}
	}
	k.running.Wait()
	return os.RemoveAll(k.data)
}

// download fetches the jars listed in pom.xml into the user's cache, and returns their folder.
func download(ctx context.Context) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	dir := filepath.Join(cache, fmt.Sprintf("muster-kafka-%.4x", sha256.Sum256(pom)))
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", err
	}
	if err := os.WriteFile(filepath.Join(dir, "pom.xml"), pom, 0o644); err != nil {
		return "", err
	}

	maven := exec.CommandContext(ctx, "mvn", "--batch-mode", "--quiet", "-Dstyle.color=never",
		"dependency:copy-dependencies", "-DoutputDirectory=lib")
	maven.Dir = dir
	if output, err := maven.CombinedOutput(); err != nil {
		return "", fmt.Errorf("downloading Apache Kafka with Maven: %w\n%s", err, output)
	}
	return filepath.Join(dir, "lib"), nil
}

// chooseAddresses returns brokers whose ports are free. It keeps listening on each port until all
// are chosen, so that no port is chosen twice.
func chooseAddresses(config Config) ([]Broker, error) {
	var brokers []Broker
	for i := range config.Brokers {
		port := 0
		if config.Port != 0 {
			port = config.Port + i
		}
		clients, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", port))
		if err != nil {
			return nil, fmt.Errorf("%w (--port chooses another port)", err)
		}
		defer clients.Close()

		controllers, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		defer controllers.Close()

		brokers = append(brokers, Broker{
			ID:         i + 1,
			Address:    clients.Addr().String(),
			Controller: controllers.Addr().String(),
		})
	}
	return brokers, nil
}

func (k *Kafka) start(ctx context.Context, config Config) error {
	tooSlow := fmt.Errorf("the brokers are not ready after %v", startTimeout)
	ctx, cancel := context.WithTimeoutCause(ctx, startTimeout, tooSlow)
	defer cancel()
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)

	for _, b := range k.Brokers {
		if err := k.format(b, config); err != nil {
			return err
		}
	}
	for i := range k.Brokers {
		if err := k.run(&k.Brokers[i], fail); err != nil {
			return err
		}
	}
	return k.waitUntilReady(ctx)
}

func (b Broker) propertiesFile() string { return fmt.Sprint(b.ID, ".properties") }

// format writes the settings of a broker, and prepares its storage.
func (k *Kafka) format(b Broker, config Config) error {
	var settings strings.Builder
	values := map[string]any{"Broker": b, "All": k.Brokers, "Delay": config.NewGroupDelay}
	if err := properties.Execute(&settings, values); err != nil {
		return err
	}
	file := filepath.Join(k.data, b.propertiesFile())
	if err := os.WriteFile(file, []byte(settings.String()), 0o644); err != nil {
		return err
	}

	tool := k.java("kafka.tools.StorageTool", "format", "--cluster-id", clusterID, "--config", file)
	if output, err := tool.CombinedOutput(); err != nil {
		return fmt.Errorf("preparing broker %d (use Java 25): %w\n%s", b.ID, err, output)
	}
	return nil
}

// run starts a broker. When the broker exits, onExit is called with an error that includes its output.
func (k *Kafka) run(b *Broker, onExit func(error)) error {
	log, err := os.Create(filepath.Join(k.data, fmt.Sprint(b.ID, ".log")))
	if err != nil {
		return err
	}
	defer log.Close()

	broker := k.java("kafka.Kafka", b.propertiesFile())
	broker.Stdout = log
	broker.Stderr = log
	if err := broker.Start(); err != nil {
		return err
	}
	b.Process = broker.Process

	k.running.Go(func() {
		_ = broker.Wait()
		output, _ := os.ReadFile(log.Name())
		onExit(fmt.Errorf("broker %d has ended (%v):\n%s", b.ID, broker.ProcessState, output))
	})
	return nil
}

// java returns a command that runs a class of Kafka, tuned for a quick start.
func (k *Kafka) java(args ...string) *exec.Cmd {
	cmd := exec.Command("java", "-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
		"-Dorg.slf4j.simpleLogger.defaultLogLevel=error", "-cp", filepath.Join(k.jars, "*"))
	cmd.Args = append(cmd.Args, args...)
	cmd.Dir = k.data
	return cmd
}

// waitUntilReady waits until the brokers can name a group coordinator. The first request for a
// coordinator makes Kafka create __consumer_offsets, which needs all brokers to be up.
func (k *Kafka) waitUntilReady(ctx context.Context) error {
	admin, err := kadm.NewOptClient(kgo.SeedBrokers(k.Addresses()...))
	if err != nil {
		return err
	}
	defer admin.Close()

	for !admin.FindGroupCoordinators(ctx, "any").Ok() {
		if err := wait.For(ctx, time.Second); err != nil {
			return err
		}
	}
	return nil
}
