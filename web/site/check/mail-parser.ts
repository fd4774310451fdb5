// Gives the results page its MIME parser. It is a separate script, which loads only when a paste has encoded mail in it.

import PostalMime from 'postal-mime';

Object.assign(self, { PostalMime });
