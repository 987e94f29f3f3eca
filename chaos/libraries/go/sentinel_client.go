// Writes through Sentinel discovery; see client-faults.
package main

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

func main() {
	password := os.Getenv("PASSWORD")
	options := redis.FailoverOptions{MasterName: "mymaster", Password: password, SentinelPassword: password}
	for _, host := range strings.Split(os.Getenv("HOSTS"), ",") {
		options.SentinelAddrs = append(options.SentinelAddrs, host+":26379")
	}
	client := redis.NewFailoverClient(&options)
	for {
		if err := client.Incr(context.Background(), "go-redis").Err(); err != nil {
			fmt.Fprintln(os.Stderr, "go-redis", err)
		} else {
			fmt.Println("go-redis", time.Now().UnixMilli())
		}
		time.Sleep(20 * time.Millisecond)
	}
}
