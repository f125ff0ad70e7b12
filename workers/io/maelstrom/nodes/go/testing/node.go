// A node for the tests of the WASI host. Each line of stdin is a command.
package main

import (
	"bufio"
	"crypto/rand"
	"fmt"
	"os"
	"time"
)

var kept [][]byte

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		go obey(lines.Text())
	}
}

func obey(command string) {
	switch command {
	case "tick":
		start := time.Now()
		ticker := time.NewTicker(300 * time.Millisecond)
		for round := 0; round < 3; round++ {
			<-ticker.C
			fmt.Println(time.Since(start).Round(time.Millisecond))
		}
		ticker.Stop()
	case "random":
		bytes := make([]byte, 40)
		rand.Read(bytes)
		fmt.Printf("%x\n%d\n", bytes, time.Now().UnixNano())
	case "args":
		fmt.Println(os.Args[1:])
	case "panic":
		panic("on purpose")
	case "file":
		home, _ := os.UserHomeDir()
		os.MkdirAll(home+"logs", 0o755)
		file, _ := os.OpenFile(home+"logs/node.log", os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
		fmt.Fprintln(file, "into a file")
	case "seek":
		file, _ := os.Create("wal")
		file.Seek(0, 0)
	case "read":
		os.ReadFile("settings.json")
	case "exit":
		os.Exit(3)
	case "spin":
		for {
		}
	case "copy":
		from, to := make([]byte, 20<<20), make([]byte, 20<<20)
		for {
			copy(to, from)
		}
	case "flood":
		for {
			fmt.Println("{}")
		}
	case "grow":
		for {
			kept = append(kept, make([]byte, 100<<20))
		}
	default:
		fmt.Println(command)
		fmt.Fprintln(os.Stderr, "echoed")
	}
}
