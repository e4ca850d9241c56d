#include "node/cli/diagnose/doctor_report.h"

#include <algorithm>
#include <cstdint>
#include <nlohmann/json.hpp>
#include <sstream>
#include <utility>

#include "node/core/display_text.h"
#include "node/findings/fields.h"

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
  const std::string sentence = escape_control(text) + (ended ? "" : ".");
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

}  // namespace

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
          {"looked_at", checked}};
}

std::string DoctorReport::to_text(std::size_t columns) const {
  const auto problems =
      static_cast<std::uint64_t>(std::ranges::count(findings, true, &Finding::is_problem));
  std::string out =
      peer + ": " + (problems == 0 ? "no problems" : plural(problems, "problem")) + " found.";
  if (!not_ready.empty()) out += " The peer is NOT READY (" + not_ready + ").";
  out += "\n";
  for (const Finding& finding : problems_first(findings)) {
    out += (finding.is_problem ? "\nProblem: " : "\nNote: ") + finding.code + "\n";
    out += labelled_sentence("  ", finding.message, columns);
    out += labelled_sentence("  Action: ", finding.remedy, columns);
  }
  if (checked.empty()) return out;
  return out + "\n" + labelled_sentence("Checked: ", fields::comma_list(checked), columns);
}

}  // namespace node::cli
