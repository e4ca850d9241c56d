// The README's path from an installed program to an incident and a persona on three peers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "tests/cluster/setup/operator_home.h"

namespace {

using testing::HasSubstr;
using tests::answer_prompt;
using tests::Process;

// Returns the rest of the line that contains `label`.
std::string printed_after(const std::string& output, const std::string& label) {
  const std::size_t start = output.find_first_not_of(' ', output.find(label) + label.size());
  return output.substr(start, output.find('\n', start) - start);
}

class FirstRun : public testing::Test {
 protected:
  void set_up_at_a_terminal() {
    ASSERT_TRUE(slack->read_until("or help.")) << slack->output();
    const auto shown = [&](const char* label) { return printed_after(slack->output(), label); };
    const auto setup =
        home.start(home.on_free_ports({"setup", "--slack-api-url", shown("--slack-api-url")}),
                   Process::Input::kTerminal);
    ASSERT_TRUE(answer_prompt(*setup, "(Enter for Socket Mode): ", "") &&
                answer_prompt(*setup, "[Y/n]: ", "") &&
                answer_prompt(*setup, "App-level token (hidden): ", shown("App-level token")) &&
                answer_prompt(*setup, "OAuth Token (hidden): ", shown("OAuth Token")) &&
                answer_prompt(*setup, "Client ID: ", shown("Client ID")) &&
                answer_prompt(*setup, "Client Secret (hidden): ", shown("Client Secret")) &&
                answer_prompt(*setup, "(Enter to decide later): ", ""))
        << setup->output();
    ASSERT_EQ(setup->finish(), 0) << setup->output();
    EXPECT_THAT(setup->output(),
                testing::AllOf(HasSubstr("  muster serve\r\n"), HasSubstr("  muster invite\r\n"),
                               testing::Not(HasSubstr("pretend"))));
  }

  void serve(const tests::OperatorHome::Words& words) {
    peers.push_back(home.start(words));
    ASSERT_TRUE(peers.back()->read_until("listening slack=")) << peers.back()->output();
  }

  void add_peer(const std::string& name) {
    const node::cli::CommandResult invited = home.run({"invite"});
    ASSERT_EQ(invited.code, 0) << invited.output;
    const std::string token = "muster-join-1." + printed_after(invited.output, "muster-join-1.");
    const node::cli::CommandResult joined = home.run(
        home.on_free_ports({"join", "--name", name, "--dir", home.path(name)}, name), token + "\n");
    ASSERT_EQ(joined.code, 0) << joined.output;
    // Without the API URL, the new peer would send the tokens to Slack itself.
    ASSERT_EQ(home.slack_section(name).at("api_url"), home.slack_section().at("api_url"));
    EXPECT_EQ(home.slack_section(name).size(), 2U) << "only listen and api_url";
    serve({"serve", "--config", home.path(name + "/config.json")});
  }

  // Types lines into the fake Slack. Then waits until all peers have the result, because the next
  // line can reach any of them.
  void type_in_slack(const std::string& lines) {
    const std::string mark = "# step " + std::to_string(++steps) + ".";
    slack->type(lines + "\n" + mark + "\n");
    ASSERT_TRUE(slack->read_until(mark)) << slack->output();
    ASSERT_TRUE(tests::poll_until([&] {
      std::set<std::string> hashes;
      for (const std::string name : {"a", "b", "c"}) {
        const auto status = home.run({"status", "--json", "--data", home.path(name + "/store")});
        hashes.insert(node::cli::parse_peer_status(status.output).value().state_hash);
      }
      return hashes.size() == 1;
    }));
  }

  tests::OperatorHome home;
  std::unique_ptr<Process> slack = home.start({"fake-slack", "--port", "0"});
  std::vector<std::unique_ptr<Process>> peers;
  int steps = 0;
};

TEST_F(FirstRun, ThreePeersServeAnIncidentAndAPersona) {
  ASSERT_NO_FATAL_FAILURE(set_up_at_a_terminal());
  ASSERT_NO_FATAL_FAILURE(serve({"serve"}));
  ASSERT_NO_FATAL_FAILURE(add_peer("b"));
  ASSERT_NO_FATAL_FAILURE(add_peer("c"));
  for (const char* lines :
       {"peers\nexpect 3 peers connected", "/ir declare Checkout is down",
        "@bob /ir add disk full\nexpect disk full", "connect",
        "/persona add\nexpect emoji=", "submit emoji=:palm_tree: name=ann (away)",
        "status :palm_tree:\nexpect name: ann (away)", "channel\nexpect Checkout is down"}) {
    ASSERT_NO_FATAL_FAILURE(type_in_slack(lines));
  }
  slack->end_input();
  EXPECT_EQ(slack->finish(), 0) << slack->output();
}

TEST(FakeSlackCommand, AScriptEndsAtItsFirstFailure) {
  tests::OperatorHome home;
  for (const auto& [line, reason] : {std::pair("/ir list", "line 1: no peer is connected"),
                                     std::pair("kill 1", "works only in muster demo"),
                                     std::pair("@bob press", "as in press Undo")}) {
    const node::cli::CommandResult ran =
        home.run({"fake-slack", "--port", "0"}, std::string(line) + "\n");
    EXPECT_EQ(ran.code, 1);
    EXPECT_THAT(ran.output, HasSubstr(reason));
  }
}

}  // namespace
