// The senders of a story. They report what breaks and recovers, each in its own format.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "simulation/long_run/check/ledger.h"
#include "simulation/long_run/site/peer.h"

namespace simulation::long_run {

class Monitors {
 public:
  Monitors(Ledger& ledger, Peer& peer);

  // Takes the verbs kBreak, kRecover, kSilence and kStall. Each returns what has happened, in a
  // sentence, or "" if nothing has.
  std::string act(const Event& event);
  std::string replace_token(const Event& event);
  // Grants each sender's present token, unless Muster has it.
  void grant_tokens();

  [[nodiscard]] Time next_due() const;
  void send_due();

 private:
  struct Token {
    std::string name;
    std::string secret{};
    int version = 1;
  };

  struct State {
    std::string severity{};
    Time since{0};          // When it last broke.
    bool reported = false;  // Muster has had a report, and no resolution since.
    bool owes_resolution = false;
    Time silenced_until{0};
  };

  // What one request is about: a group, a key or a heartbeat.
  struct Topic {
    std::string sender;
    std::string key;
    std::vector<std::string> problems{};
    Time due = Time::max();
  };

  [[nodiscard]] Topic& topic_of(const std::string& problem);
  [[nodiscard]] std::string service_of(const std::string& sender) const;
  [[nodiscard]] Reply grant(const std::string& sender, const std::string& name);
  void send(Topic& topic);
  void record(const Topic& topic, const std::vector<std::string>& firing);

  Ledger& ledger_;
  const Story& story_;
  Peer& peer_;
  std::map<std::string, Token> tokens_;        // By sender.
  std::map<std::string, Time> stalled_until_;  // By sender.
  std::map<std::string, Time> doubted_until_;  // By sender. Its omissions prove nothing.
  std::map<std::string, State> states_;        // By problem.
  std::vector<Topic> topics_;
};

}  // namespace simulation::long_run
