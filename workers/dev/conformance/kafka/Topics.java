import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.*;
import org.apache.kafka.clients.admin.*;

/** Reads a cluster's addresses, prints its active controller's id, and creates the topics of the next line. */
public class Topics {
  public record Topic(String name, Map<Integer, List<Integer>> replicas, Map<String, String> settings) {}

  public static void main(String[] args) throws Exception {
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      try (var admin = Admin.create(Map.<String, Object>of("bootstrap.servers", input.nextLine()))) {
        System.out.println("controller " + admin.describeMetadataQuorum().quorumInfo().get().leaderId());
        var topics = new ArrayList<NewTopic>();
        for (var topic : new ObjectMapper().readValue(input.nextLine(), Topic[].class)) {
          topics.add(new NewTopic(topic.name(), topic.replicas()).configs(topic.settings()));
        }
        admin.createTopics(topics).all().get();
      }
      System.out.println("ready");
    }
  }
}
