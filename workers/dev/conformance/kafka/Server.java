import java.util.Scanner;
import kafka.server.*;
import org.apache.kafka.common.utils.*;

/** Runs one broker or controller after the other, for the lines `start FILE` and `stop`. */
public class Server {
  public static void main(String[] args) throws Exception {
    KafkaRaftServer server = null;
    for (var input = new Scanner(System.in); input.hasNext(); ) {
      if (input.next().equals("start")) server = start(input.next());
      else if (server != null) {
        // This is all that Kafka does on SIGTERM.
        server.shutdown();
        server = null;
        System.out.println("ended");
      }
    }
    System.exit(0);
  }

  static KafkaRaftServer start(String file) throws Exception {
    String[] format = {"format", "--ignore-formatted", "--cluster-id", "bmV0c3BsaXQta2Fma2EtMQ", "--config", file};
    kafka.tools.StorageTool.execute(format, System.out);
    var server = new KafkaRaftServer(KafkaConfig.fromProps(Utils.loadProps(file), false), Time.SYSTEM);
    server.startup();
    System.out.println("ready");
    return server;
  }
}
