// Users who run an incident on three replicas and the fake Slack, in virtual time.
#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

#include "tests/node/replica/app/world.h"

namespace tests::incident {

using namespace std::chrono_literals;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

// The users are U1 (Ann), U2 (Bob), U3 (Cy) and the guest U4. Every message and view that Slack
// accepts is appended to the file MUSTER_PAYLOADS, if that is set, for payload_types.sh.
class Team : public app::World {
 public:
  explicit Team(slack::fake::SlackSetup setup = {},
                const std::function<void(slack::AppSettings&)>& configure = {});
  Team(const Team&) = delete;
  Team& operator=(const Team&) = delete;
  ~Team();

  // Types `/ir text` and returns the reply's JSON.
  std::string ir(const std::string& text, const std::string& user = "U1", std::size_t peer = 0,
                 const std::string& channel = "C1");
  // Sends an interaction and lets its calls complete.
  void act(const std::string& body, std::size_t peer = 0);
  void act(const crdt::Result<std::string>& body, std::size_t peer = 0);
  // Presses a button of a reply, and returns what the user is shown next.
  std::string press(const std::string& reply, const std::string& label,
                    const std::string& user = "U1");
  // Submits the user's modal. Returns the error that the user sees, or "".
  std::string submit(const std::string& user, const slack::fake::ModalInput& input);
  void configure(const std::string& key, const std::string& json);
  void split_off(std::size_t peer);
  // Stops the peers until `time`, so that days pass without a step. `absent` stays stopped.
  void stop_until(crdt::WallTime time, std::optional<std::size_t> absent = {});

  // The blocks of the app's messages of one kind: "notice", "reminder" or "summary".
  [[nodiscard]] std::vector<std::string> posts(const std::string& kind,
                                               const std::string& channel = "C1") const;
  [[nodiscard]] std::vector<std::string> boards(const std::string& channel = "C1") const;
  [[nodiscard]] std::vector<std::string> dms(const std::string& user) const;
  [[nodiscard]] std::string last_ephemeral(const std::string& user) const;
  [[nodiscard]] std::string home(const std::string& user);
  // Exports the incident and returns the file.
  [[nodiscard]] std::string exported(const std::string& format = "",
                                     const std::string& channel = "C1");
};

}  // namespace tests::incident
