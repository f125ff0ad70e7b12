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
		if _, err := os.Create("node.log"); err != nil {
			panic(err)
		}
	case "exit":
		os.Exit(3)
	case "spin":
		for {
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
