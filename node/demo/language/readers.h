// The readers of single verbs, for the table in line.cc.
#pragma once

#include <string_view>

#include "crdt/base/bytes.h"
#include "node/demo/language/line.h"

namespace node::cli {

struct VerbInput {
  std::string_view verb;  // In lower case.
  std::string_view rest;  // Without surrounding spaces and comments.
  AddressedLine to;
  const LineScope& scope;

  // Returns an error that shows the verb with these arguments.
  [[nodiscard]] crdt::Error needs(std::string_view what, std::string_view arguments) const {
    return crdt::Error(crdt::concat(what, ", as in ", verb, " ", arguments));
  }
};

using ReadLine = crdt::Result<DemoLine>;

// --- people_lines.cc ---
[[nodiscard]] crdt::Result<std::string> read_cast_name(std::string_view text, const Cast& cast);
[[nodiscard]] ReadLine read_status_line(VerbInput in);
[[nodiscard]] ReadLine read_submit_line(VerbInput in);
[[nodiscard]] ReadLine read_text_line(VerbInput in);    // press, say, pin, apply, expect
[[nodiscard]] ReadLine read_person_line(VerbInput in);  // as, dm, profile, phone, and answers
[[nodiscard]] ReadLine read_channel_line(VerbInput in);
[[nodiscard]] ReadLine read_alert_line(VerbInput in);
[[nodiscard]] ReadLine read_token_line(VerbInput in);  // grant, revoke, access

// --- cluster_lines.cc ---
[[nodiscard]] ReadLine read_peers_line(VerbInput in);
[[nodiscard]] ReadLine read_begin_line(VerbInput in);
[[nodiscard]] ReadLine read_sleep_line(VerbInput in);
[[nodiscard]] ReadLine read_link_line(VerbInput in);  // cut, heal
[[nodiscard]] ReadLine read_partition_line(VerbInput in);
[[nodiscard]] ReadLine read_latency_line(VerbInput in);
[[nodiscard]] ReadLine read_peer_line(VerbInput in);  // kill, stop, start, freeze, thaw, again
[[nodiscard]] ReadLine read_clock_line(VerbInput in);
[[nodiscard]] ReadLine read_disk_line(VerbInput in);
[[nodiscard]] ReadLine read_add_line(VerbInput in);
[[nodiscard]] ReadLine read_remove_line(VerbInput in);
// Reads "1 2, 3".
[[nodiscard]] crdt::Result<PeerSet> read_peer_set(std::string_view text, int peers);

// --- operation_lines.cc ---
[[nodiscard]] ReadLine read_no_samples_line(VerbInput in);
[[nodiscard]] ReadLine read_providers_line(VerbInput in);
[[nodiscard]] ReadLine read_outage_line(VerbInput in);  // slack, provider
[[nodiscard]] ReadLine read_site_line(VerbInput in);
[[nodiscard]] ReadLine read_heartbeat_line(VerbInput in);
[[nodiscard]] ReadLine read_api_line(VerbInput in);

}  // namespace node::cli
