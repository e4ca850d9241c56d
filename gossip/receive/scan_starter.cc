#include "gossip/receive/scan_starter.h"

#include <algorithm>
#include <cstdint>

namespace gossip {

void ScanStarter::restart(crdt::Instant now, Link& link) {
  link.timers.stop_expecting_progress();
  buffer_.forget(link.id);
  assembler_.forget(link.id);
  // The peer discards all open requests when it receives Resume.
  repairer_.forget(link.id);
  anti_entropy_.cancel_requests(link.id);
  send_resume(link);
  forks_.repeat_requests(link);
  reconciler_.start(now, link);
}

void ScanStarter::send_resume(Link& link) {
  const crdt::Cursor cursor = stored_cursors_.peer(view_of(link.key().bytes));
  Resume resume = link.receiver.resume(cursor);
  // Only a link's first scan accepts unrequested data. If that does not fit, the next uses names.
  resume.takes_missed = link.resume_sent.scan == 0 && cursor.seq != 0;
  if (cursor.seq == 0) {
    const crdt::StoreDigest& digest = repository_.digest();
    if (repository_.digest_known()) resume.digest_hash = digest.hash;
    const std::uint64_t items = digest.documents + digest.records;
    resume.items = static_cast<std::uint32_t>(std::min<std::uint64_t>(items, UINT32_MAX));
    resume.bare_symbols = true;
  }
  link.resume_sent = resume;
  link.head_at_resume = repository_.head();
  link.send(resume);
}

}  // namespace gossip
