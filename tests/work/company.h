// The data of a company. docs/design/performance.md lists its sizes.
#pragma once

#include "tests/work/site.h"

namespace tests::work {

// `scale` is 1 for the usual size. Afterwards, the peer has the bot token, and the channels C1 and
// C2 have open incidents. Only that of C2 grows with the scale. These variables are set:
//
//   $company, $edited_company  two versions of the file for `muster apply`
//   $link                      the token in a page for the first person
void build_company(Site& site, int scale);

}  // namespace tests::work
