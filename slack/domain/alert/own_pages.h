// Answers a person's pages wherever they are: `ack` in a direct message, or `ack all`.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>

#include "slack/domain/alert/commands.h"
#include "slack/domain/incident/render/reply.h"
#include "slack/domain/incident/vocabulary/home.h"
#include "slack/runtime/feature/caller.h"
#include "slack/runtime/work/steps.h"

namespace slack::alerts {

inline constexpr std::string_view kNoOwnPage = "You have no page that this applies to.";

struct TestedContact {
  std::string_view provider;
  std::string error;  // Empty if the provider has accepted the page.
};
using OnTested = std::function<void(const std::vector<TestedContact>&)>;

// Shared by the features of one replica. Those that have the data set it when they start.
struct PageDirectory {
  // Returns the incidents and services in which the person may have a page to answer. With "", it
  // returns those of everyone.
  std::function<std::set<Home>(const std::string& person)> homes = [](const std::string&) {
    return std::set<Home>();
  };
  // Repeating a request changes nothing.
  std::function<Reply(const Caller&, const PagerCommand&, const crdt::RequestId&)> run =
      [](auto&&...) { return Reply(); };
  // Takes the value of a button in a page's direct message, and returns markup for the user.
  std::function<std::string(std::string_view value, const RequestOrigin&)> press = [](auto&&...) {
    return "";
  };
  // Returns the id of the alert that has last paged one of a person's ids, or "".
  std::function<std::string(const std::set<std::string>&)> last_alert_of = [](const auto&) {
    return "";
  };
  // Adds the steps that bring the record of slack/domain/oncall/workload.h up to date.
  std::function<void(work::Steps&)> record_workload = [](work::Steps&) {};
  // Sends a test page to each of the user's contacts.
  std::function<void(const std::string& user, const OnTested&)> send_test =
      [](const std::string&, const OnTested& done) { done({}); };
};

// Selects among the pages of an incident or a service.
using PageFilter = std::function<bool(const Home& home, const Page&)>;

// Selects the pages that have gone to the person. A quiet page has not if all of their contacts are
// only for urgent ones.
[[nodiscard]] PageFilter pages_of(FeatureContext& context, const std::string& person);

// Whether a page of the incident or service may have gone to one of the ids.
[[nodiscard]] bool may_have_paged(FeatureContext& context, const Home& home,
                                  const std::set<std::string>& ids);
// Returns the homes to search for the pages that the person's command can answer.
[[nodiscard]] std::set<Home> homes_to_answer(const PageDirectory& directory,
                                             const std::string& person, const Command& command);

// Whether one of the chosen pages is with someone else because the actor has passed it on.
[[nodiscard]] bool has_passed_on(const AlertRequest& request, const Home& home,
                                 const PageFilter& is_chosen);

// Returns nothing if the command applies to none of the pages. A command that names whom to page
// also applies to the pages that the actor has passed on, if `may_correct` selects them. REQUIRES
// is_answer().
[[nodiscard]] std::optional<AlertReply> answer_pages_in(const AlertRequest& request,
                                                        const std::set<Home>& homes,
                                                        const PageFilter& is_chosen,
                                                        const Command& command,
                                                        const PageFilter& may_correct = nullptr);
// Stores a command for which that has returned nothing. It may apply to what another peer knows.
void note_idle_answer(const AlertRequest& request, const std::set<Home>& homes,
                      const PageFilter& is_chosen, const Command& command);

}  // namespace slack::alerts
