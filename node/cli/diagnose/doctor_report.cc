#include "node/cli/diagnose/doctor_report.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>
#include <utility>

#include "node/cli/common/machine_time.h"
#include "node/core/display_text.h"
#include "node/findings/fields.h"
#include "node/findings/report.h"

namespace node::cli {
namespace {

Findings problems_first(Findings findings) {
  std::stable_partition(findings.begin(), findings.end(),
                        [](const Finding& finding) { return finding.is_problem; });
  return findings;
}

// Returns `label` and `text` as a sentence. Continuation lines are indented as far as the label.
std::string labelled_sentence(const std::string& label, const std::string& text,
                              std::size_t columns) {
  const bool ended = text.ends_with('.') || text.ends_with('?');
  const std::string sentence = shown_sentence(text) + (ended ? "" : ".");
  if (columns == 0) return label + sentence + "\n";
  std::string out = label;
  std::size_t used = 0;  // On the current line, after the label or indent.
  std::istringstream words(sentence);
  for (std::string word; words >> word;) {
    if (used > 0 && label.size() + used + 1 + word.size() > columns) {
      out.append("\n").append(label.size(), ' ');
      used = 0;
    }
    if (used > 0) word.insert(word.begin(), ' ');
    out += word;
    used += word.size();
  }
  return out + "\n";
}

// "b (for 5 min), c (OLD: out of reach; found 2 h 1 min ago)".
std::string holders_text(const nlohmann::json& holders) {
  constexpr std::size_t kNamedMax = 10;
  fields::Names names;
  for (const nlohmann::json& holder : holders) {
    if (names.size() == kNamedMax)
      return fields::comma_list(names) + " and " + std::to_string(holders.size() - kNamedMax) +
             " more";
    std::string& text = names.emplace_back(fields::text_at(holder, "name"));
    if (!holder.contains("age_seconds")) continue;
    const bool is_old = fields::true_at(holder, "old");
    text += is_old ? " (OLD: out of reach; found " : " (for ";
    text += fields::seconds_text(fields::count_at(holder, "age_seconds"));
    text += is_old ? " ago)" : ")";
  }
  return fields::comma_list(names);
}

std::set<std::string> finding_ids(const Findings& findings) {
  std::set<std::string> ids;
  for (const Finding& finding : findings) ids.insert(finding_id(finding));
  return ids;
}

// Returns the reported findings that this peer's own checks have not found.
Findings found_elsewhere(const DoctorReport& report) {
  const std::set<std::string> own = finding_ids(report.findings);
  Findings others;
  for (const nlohmann::json& entry : report.peer_findings) {
    Finding finding = fields::finding_in(entry);
    if (!own.contains(finding_id(finding))) others.push_back(std::move(finding));
  }
  return others;
}

std::string problem_counts_text(const Findings& own, const Findings& others) {
  const auto here = static_cast<std::uint64_t>(std::ranges::count_if(own, &Finding::is_problem));
  const auto there =
      static_cast<std::uint64_t>(std::ranges::count_if(others, &Finding::is_problem));
  if (there == 0) return (here == 0 ? "no problems" : plural(here, "problem")) + " found.";
  if (here == 0) return plural(there, "problem") + " found on other peers, and none here.";
  return plural(here, "problem") + " found here, and " + std::to_string(there) + " on other peers.";
}

}  // namespace

void DoctorReport::add_reports(const nlohmann::json& cluster) {
  peers = fields::child(cluster, "peers");
  if (peers.size() > 1) checked.emplace_back("the other peers' reports");
  const std::set<std::string> own = finding_ids(findings);
  for (const nlohmann::json& entry : fields::child(cluster, "peer_findings")) {
    // This peer's report is older than the checks that have just run.
    const bool is_over_here = !own.contains(finding_id(fields::finding_in(entry)));
    nlohmann::json holders = nlohmann::json::array();
    for (const nlohmann::json& holder : fields::child(entry, "peers")) {
      const bool is_own = fields::text_at(holder, "name") == peer && holder.contains("age_seconds");
      if (!is_own || !is_over_here) holders.push_back(holder);
    }
    if (!holders.empty()) peer_findings.emplace_back(entry)["peers"] = std::move(holders);
  }
}

bool DoctorReport::cluster_healthy() const {
  return healthy() && std::ranges::none_of(found_elsewhere(*this), &Finding::is_problem);
}

void DoctorReport::add_problem(std::string code, std::string what, std::string todo) {
  findings.push_back({std::move(code), std::move(what), std::move(todo)});
}

bool DoctorReport::healthy() const { return std::ranges::none_of(findings, &Finding::is_problem); }

nlohmann::json DoctorReport::to_json() const {
  nlohmann::json found = nlohmann::json::array();
  for (const Finding& finding : problems_first(findings)) {
    found.push_back({{"name", finding.code},
                     {"wrong", finding.is_problem},
                     {"what", finding.message},
                     {"todo", finding.remedy}});
  }
  return {{"peer", peer},
          {"running", running},
          {"ready", running && not_ready.empty()},
          {"healthy", healthy()},
          {"findings", std::move(found)},
          {"cluster_healthy", cluster_healthy()},
          {"peers", peers},
          {"peer_findings", peer_findings},
          {"looked_at", checked}};
}

std::string DoctorReport::to_text(std::size_t columns) const {
  const Findings others = found_elsewhere(*this);
  std::string out = peer + ": " + problem_counts_text(findings, others);
  if (!not_ready.empty()) out += " The peer is NOT READY (" + not_ready + ").";
  out += "\n";
  std::map<std::string, std::string> holders;  // By id.
  for (const nlohmann::json& entry : peer_findings)
    holders[finding_id(fields::finding_in(entry))] = holders_text(fields::child(entry, "peers"));
  const auto print = [&](const Findings& some) {
    for (const Finding& finding : problems_first(some)) {
      out += (finding.is_problem ? "\nProblem: " : "\nNote: ") + finding.code + "\n";
      out += labelled_sentence("  ", finding.message, columns);
      out += labelled_sentence("  Action: ", finding.remedy, columns);
      if (const auto found = holders.find(finding_id(finding)); found != holders.end())
        out += labelled_sentence("  On: ", found->second, columns);
    }
  };
  print(findings);
  if (!others.empty()) out += "\nFrom the peers' reports:\n";
  print(others);
  if (checked.empty()) return out;
  return out + "\n" + labelled_sentence("Checked: ", fields::comma_list(checked), columns);
}

}  // namespace node::cli
