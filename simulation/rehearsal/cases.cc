#include "simulation/rehearsal/cases.h"

#include <algorithm>
#include <map>
#include <ranges>

#include "crdt/base/duration.h"
#include "node/demo/language/situation.h"
#include "slack/base/json/json_reader.h"
#include "slack/base/text/calendar.h"
#include "slack/base/text/comma_list.h"
#include "slack/domain/oncall/contacts/provider.h"

namespace simulation::rehearsal {
namespace {

using node::cli::numbers_of;

constexpr std::size_t kAlikePeersMax = 3;  // Without a site. One is left after two failures.
constexpr std::chrono::minutes kAfterHandoff{1};
constexpr std::chrono::seconds kEarlierAlertLasts{5};
// Failed messages can hold up a step, and a late ring is still worth knowing of.
constexpr std::chrono::minutes kRoundMargin{3};
constexpr std::chrono::hours kWatchedRoundMax{2};

// Leaves out the overrides and absences that the night cannot meet, and then the empty lists.
void keep_times_of(nlohmann::json& entries, const char* key, const Night& night) {
  const std::string from = slack::timestamp_text(night.begins());
  const std::string to =
      slack::timestamp_text(night.begins() + std::chrono::days(1) + night.length());
  for (nlohmann::json& entry : entries) {
    if (!entry.contains(key)) continue;
    auto& list = entry[key].get_ref<nlohmann::json::array_t&>();
    std::erase_if(list,
                  [&](const auto& one) { return one.at("end") <= from || one.at("start") >= to; });
    if (list.empty()) entry.erase(key);
  }
}

std::string apply_line(const Night& night) {
  nlohmann::json file = night.chain->file;
  if (file.contains("people")) keep_times_of(file["people"], "away", night);
  if (file.contains("schedules")) keep_times_of(file["schedules"], "overrides", night);
  std::string line = "apply ";
  // A layer's name must not begin a comment.
  for (const char c : file.dump(-1, ' ', false)) line += c == '#' ? R"(\u0023)" : std::string(1, c);
  return line + '\n';
}

}  // namespace

std::string label_of_provider(const std::string& name) {
  static const std::map<std::string, std::string> kLabels{
      {"email", "e-mail"},  {"pagerduty", "PagerDuty"},         {"pushover", "Pushover"},
      {"slack", "Slack"},   {"sms_gateway", "the SMS gateway"}, {"telegram", "Telegram"},
      {"twilio", "Twilio"}, {"webhook", "the webhook"}};
  return kLabels.contains(name) ? kLabels.at(name) : name;
}

std::vector<slack::oncall::Contact> contacts_in(const Chain& chain, const std::string& handle) {
  const nlohmann::json& entry = slack::child(slack::child(chain.file, "people"), handle);
  if (entry.is_null()) return {{slack::oncall::find_provider(slack::oncall::kPagerDuty)}};
  return slack::oncall::contacts_in_entry(slack::json_text(entry));
}

bool has_only_slack(const Chain& chain, const std::string& handle) {
  const auto contacts = contacts_in(chain, handle);
  return contacts.size() == 1 && contacts.front().provider->name == slack::oncall::kDirectMessages;
}

// --- The installation ---

crdt::Result<Installation> installation_of(const Copy& copy) {
  Installation made;
  std::map<std::pair<std::string, std::set<std::string>>, std::size_t> alike;
  std::set<std::string> providers;
  for (const slack::rehearsal::CopiedPeer& peer : copy.peers) {
    if (++alike[{peer.site, peer.providers}] > (peer.site.empty() ? kAlikePeersMax : 1)) continue;
    made.providers.push_back(peer.providers);
    providers.insert_range(peer.providers);
    auto site = std::ranges::find(made.parts, peer.site, &Part::name);
    if (peer.site.empty() || site == made.parts.end()) {
      site =
          made.parts.emplace(made.parts.end(), peer.site,
                             peer.site.empty() ? "the peer " + peer.name : "the site " + peer.site);
    }
    site->peers.insert(static_cast<int>(made.providers.size()));
  }
  if (made.providers.empty() || std::ssize(made.providers) > node::cli::kScenarioPeersMax) {
    return crdt::Error("a rehearsal needs 1 to " + std::to_string(node::cli::kScenarioPeersMax) +
                       " peers that differ in their site or their providers");
  }
  const bool has_slack = providers.erase(node::cli::kSlackProvider) > 0;
  for (const std::string& name : providers) made.parts.push_back({name, label_of_provider(name)});
  if (has_slack) made.parts.push_back({node::cli::kSlackProvider, "Slack"});
  return made;
}

std::vector<Outage> Installation::failures(int at_once) const {
  std::vector<Outage> all(1);
  for (std::size_t one = 0; one < parts.size(); ++one) all.push_back({one});
  for (std::size_t one = 0; at_once > 1 && one < parts.size(); ++one) {
    for (std::size_t other = one + 1; other < parts.size(); ++other) all.push_back({one, other});
  }
  return all;
}

bool Installation::loses_peer(const Outage& failure, int peer) const {
  return std::ranges::any_of(failure,
                             [&](std::size_t part) { return parts[part].peers.contains(peer); });
}

bool Installation::loses_all_peers(const Outage& failure) const {
  return std::ranges::all_of(std::views::iota(1, static_cast<int>(providers.size()) + 1),
                             [&](int peer) { return loses_peer(failure, peer); });
}

Outage Installation::as_felt_by(const Chain& chain, Outage failure) const {
  std::set<std::string> used{node::cli::kSlackProvider};  // It also has the incident's channel.
  for (const auto& [handle, name] : chain.names) {
    for (const auto& contact : contacts_in(chain, handle)) used.merge(contact.provider->carriers());
  }
  std::erase_if(failure, [&](std::size_t part) {
    return parts[part].peers.empty() && !used.contains(parts[part].name);
  });
  return failure;
}

// --- Nights ---

crdt::WallTime Night::begins() const {
  const auto [start, end] =
      std::ranges::max(staffing->times, {}, [](const auto& one) { return one.second - one.first; });
  return (end - start > 2 * kAfterHandoff ? start + kAfterHandoff : start) - chain->delay;
}

std::chrono::seconds Night::length() const {
  return chain->delay +
         std::min<std::chrono::seconds>(chain->round + kRoundMargin, kWatchedRoundMax);
}

bool Night::is_cut_short() const { return chain->round + kRoundMargin > kWatchedRoundMax; }

std::vector<Night> nights_of(const Copy& copy) {
  std::vector<Night> all;
  for (const Chain& chain : copy.chains) {
    for (const Staffing& staffing : chain.staffings) {
      for (std::size_t turn = 0; turn < staffing.turns; ++turn)
        all.push_back({&chain, &staffing, turn});
    }
  }
  return all;
}

// --- Scenarios ---

std::string setup_lines(const Installation& installation, const Night& night) {
  std::string text =
      crdt::concat("peers ", std::to_string(installation.providers.size()), "\nbegin ",
                   slack::timestamp_text(night.begins()), "\nno samples\n");
  std::map<std::set<std::string>, node::cli::PeerSet> peers;
  int peer = 0;
  for (const std::set<std::string>& names : installation.providers) peers[names].insert(++peer);
  for (const auto& [names, having] : peers) {
    text += "providers " + (names.empty() ? "none" : slack::space_list(names));
    text += peers.size() == 1 ? "\n" : " on " + numbers_of(having) + '\n';
  }
  for (const Part& part : installation.parts) {
    if (!part.name.empty() && !part.peers.empty())
      text += crdt::concat("site ", part.name, " ", numbers_of(part.peers), "\n");
  }
  text += apply_line(night);
  for (std::size_t turn = 1; turn <= night.turn; ++turn) {
    const std::string name = "EarlierAlert" + std::to_string(turn);
    text += crdt::concat("alert ", name, " service=", night.chain->service, "\nsleep ",
                         crdt::compact_duration(night.chain->delay + kEarlierAlertLasts),
                         "\nalert resolved ", name, "\n");
  }
  return text;
}

std::string failure_lines(const Installation& installation, const Night& night,
                          const Outage& failure) {
  std::string text;
  for (const std::size_t index : failure) {
    const Part& part = installation.parts[index];
    text += part.name.empty()
                ? "kill " + numbers_of(part.peers) + '\n'
                : crdt::concat(part.peers.empty() ? "provider " : "site ", part.name, " down\n");
  }
  return crdt::concat(text, installation.loses_all_peers(failure) ? "try " : "", "alert ",
                      kRehearsedAlert, " service=", night.chain->service, "\n");
}

std::string closing_lines(const Night& night) {
  std::string text = "sleep " + crdt::compact_duration(night.length()) + "\nphones\n";
  for (const auto& [handle, name] : night.chain->names) {
    if (has_only_slack(*night.chain, handle)) text += "dm " + handle + '\n';
  }
  return text;
}

}  // namespace simulation::rehearsal
