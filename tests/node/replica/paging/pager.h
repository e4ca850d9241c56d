// A team with every paging provider, in virtual time.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "slack/fake/providers.h"
#include "slack/fake/trackers/tracker.h"
#include "tests/node/replica/alerts/desk.h"

namespace tests::paging {

using namespace std::chrono_literals;
using nlohmann::json;
using slack::fake::FakeProviders;
using Request = slack::fake::ProviderRequest;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::SizeIs;
using testing::UnorderedElementsAre;

// A section `people` that gives Ann these contacts.
[[nodiscard]] inline json ann_has(const std::string& contacts) {
  return {{"people", {{"U1", {{"contacts", json::parse(contacts)}}}}}};
}

// Returns the first group of the pattern, which must match.
[[nodiscard]] std::string first_match(const std::string& text, const std::string& pattern);

class Pager : public alerts::Desk {
 public:
  // With this error, a result of `own_address` arrives after the timeout.
  static constexpr const char* kTimedOut = "there was no response in time";

  // Applies the policy "checkout": Ann (U1), and after a minute Bob (U2). Each has one ntfy topic.
  // Critical alerts page it.
  explicit Pager(const json& more = json::object(),
                 const std::function<void(slack::AppSettings&)>& configure = {});

  // Returns the response.
  json apply(const json& file);
  // Lets time pass, and answers the peers' requests.
  void wait(std::chrono::milliseconds time);
  // Delivers a critical alert, and returns the path of its incident. No time passes afterwards.
  std::string fire(const std::string& group = "checkout", std::size_t peer = 0,
                   const json& labels = json::object());

  // "<channel> <recipient>" for each page that a provider has accepted.
  [[nodiscard]] std::vector<std::string> received() const;
  [[nodiscard]] const Request& last(const std::string& channel) const;
  // The number of requests, including those that were refused.
  [[nodiscard]] std::size_t count(const std::string& channel) const;
  // Of the incident's first page.
  [[nodiscard]] std::string state_of(const std::string& incident);
  // `whose` is a path such as "/people/U1". Returns the response. A second passes.
  json test_page(const std::string& whose, const api::Via& via = {});
  // What `doctor` and the console show under this code, if it is a problem.
  [[nodiscard]] std::string warning(const std::string& code);
  // The peer that sends while nothing fails.
  [[nodiscard]] std::size_t owner();

  // Requests without credentials on the Slack listener.
  node::HttpReply open(const std::string& method, const std::string& target, std::size_t peer = 0);
  node::HttpReply from_twilio(const std::string& target,
                              const std::map<std::string, std::string>& form, std::size_t peer = 0,
                              const std::string& auth_token = "twilio-token");

  // Returns a result to replace the provider's. One with the status 0 arrives after the timeout.
  std::function<std::optional<slack::HttpResult>(const Request&)> fault;
  std::function<slack::HttpResult(const slack::HttpCall&)> identity_provider;  // At id.test.
  std::function<slack::HttpResult(const Request&)> imap;
  std::function<slack::HttpResult(const Request&)> own_address;  // The cluster's public ones.
  slack::fake::IssueTracker tracker;  // For peers that have its settings.
  FakeProviders providers;
  std::vector<Request> requests;
  std::vector<Request> notices;  // Personal ones by push or mail. They are not in `requests`.

 private:
  void take(std::size_t peer, const node::PostCall& call);

  std::size_t seen_ = 0;
  std::multimap<crdt::Instant, std::pair<std::size_t, node::PostAnswer>> answers_;
};

}  // namespace tests::paging
