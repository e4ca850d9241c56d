// The pages that one policy of an alert has had, and how answers set them aside.
#pragma once

#include <string>

#include "slack/domain/alert/decide/alert_case.h"
#include "slack/domain/alert/decide/position.h"

namespace slack::alerts {

struct Chain {
  PageEntries pages;  // Those that cover the alert as it is now, with the fallback's, by number.
  bool has_own_page = false;
  PageNeed next;  // What the next page starts from.

  [[nodiscard]] bool is_running() const;
};

// `policy` is "" if the alert has none. After a change of the rules, a page of a former policy that
// is paging people goes on to its end, in place of this policy's first.
[[nodiscard]] Chain chain_of(const AlertCase& alert, const std::string& policy);

// Whether a page has been started since the answer ended.
[[nodiscard]] bool has_followed(const AlertCase& alert, const Chain& chain,
                                const RecordedAnswer& answer);
// Sets the pages so far aside, for an answer that has ended or that asks for a page.
[[nodiscard]] Chain chain_after(const AlertCase& alert, Chain chain, const RecordedAnswer& answer);
// Whether a person has asked for the page that is due or running.
[[nodiscard]] bool is_requested(const AlertCase& alert, const Chain& chain);

// The latest run through a chain: the policy's steps, and then the fallback's.
struct Round {
  const PageEntry* own = nullptr;       // Null if the policy has to begin or to resume.
  const PageEntry* fallback = nullptr;  // It can be from an earlier round.
  PageNeed next;
  bool is_handed_back = false;  // Whoever the alert was passed on to has not answered.

  // Returns nullptr if the fallback has had no page since `own`.
  [[nodiscard]] const PageEntry* own_fallback() const;
};

[[nodiscard]] Round round_of(const AlertCase& alert, const Chain& chain);

}  // namespace slack::alerts
