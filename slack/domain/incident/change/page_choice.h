// Decides which of an incident's pages an answer such as `ack` means.
//
// It means its author's own pages. Otherwise it is given for others, and must then name the page
// unless only one policy rings. These are rules 8 and 9 of docs/reference/alert-life.md.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "slack/domain/incident/change/draft.h"
#include "slack/domain/incident/grammar/command.h"
#include "slack/domain/incident/model/pages.h"

namespace slack::incident {

using PageList = std::vector<const Page*>;

// Whether the page wakes people, now or in its next round.
[[nodiscard]] bool is_ringing(const Page& page);
// Returns whose chain the page is in: also that of a fallback, or of someone to whom it was passed
// on. A page that does not say so counts as one for its target.
[[nodiscard]] const std::string& policy_or_target_of(const Page& page);
[[nodiscard]] bool has_gone_to(const Page& page, const std::string& person);
// `name` is the NAME of `for NAME`. A person's name also selects the pages that have gone to them.
[[nodiscard]] bool is_page_for(const Situation& situation, const Page& page,
                               const std::string& name);
// Returns who has acknowledged the page, or "" if nobody has or another answer has followed.
[[nodiscard]] std::string acknowledger_of(const Page& page);

struct PageChoice {
  PageList pages{};  // That the command applies to.
  PageList scope{};  // That it is about, whatever their state.
  // It names a page, or the incident has one of its author's. It then means no other incident.
  bool is_certain = false;
  std::optional<Question> refusal{};
};

// `pages` are those of the draft's document. REQUIRES is_answer().
[[nodiscard]] PageChoice choose_pages(const Draft& draft, const std::vector<Page>& pages,
                                      const Command& command);

// Returns the button that gives the answer to the pages for `target`.
[[nodiscard]] Offer offer_for_page(const Situation& situation, const Command& command,
                                   const std::string& target);
// Returns those buttons for the targets of `wanted`, as far as the actor may press them.
[[nodiscard]] std::vector<Offer> offers_for_pages(const Draft& draft,
                                                  const std::vector<Page>& pages,
                                                  const Command& command, const PageList& wanted);

// Returns the policy_or_target_of() each.
[[nodiscard]] std::set<std::string> targets_of(const PageList& pages);
// "database and @ann", in markup.
[[nodiscard]] std::string target_list(const EntryNames& entries,
                                      const std::set<std::string>& targets);
// Refuses an answer that could mean the pages of several targets. REQUIRES an offer.
[[nodiscard]] Question ask_which_page(const EntryNames& entries,
                                      const std::set<std::string>& targets,
                                      std::vector<Offer> offers);

}  // namespace slack::incident
